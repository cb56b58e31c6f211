/** A site has a page of its own for each ready thing. This converts between a page's route and its path. */

/** `#/raft/leader-crashes` gives `raft/leader-crashes/`, `#/topic/raft` gives `raft/`, and `#/` the empty path. */
export function pathOfRoute(route: string): string {
  const path = route.replace(/^#\/(?:topic\/)?/, '');
  return path === '' ? '' : `${path}/`;
}

/** The reverse, for a path below the lab's root. It may end in `index.html`, or without its slash. */
export function routeOfPath(path: string): string {
  const bare = path.replace(/(?:^|\/)(?:index\.html)?$/, '');
  const isTopic = bare !== '' && bare !== 'manual' && bare !== 'topics' && !bare.includes('/');
  return isTopic ? `#/topic/${bare}` : `#/${bare}`;
}
