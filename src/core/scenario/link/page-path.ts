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

/** A hash wins over the path. One that is only a view, `#~t=2900`, applies to the path's route. */
export function hashAt(path: string, hash: string): string {
  return /^#?$|^#(?:~|%7E)/i.test(hash) ? routeOfPath(path) + hash.slice(1) : hash;
}

/** The path of the page that a hash belongs to, whether or not it exists. An own run belongs to its topic. */
export function pathOfHash(hash: string): string {
  const protocol = /^#v\d+\/(?:%23check=\w+;)?([a-z\d-]+)/.exec(hash)?.[1];
  if (protocol !== undefined) return `${protocol}/`;
  const route = /^#\/(?:lesson\/[\w-]+\/[\w-]+|manual(?:\/[\w-]+)*|topics$|[\w-]+\/[\w-]+)/.exec(hash)?.[0];
  return pathOfRoute(route ?? '#/');
}

/** Whether a path has the form of a page's. `topics` are the ids of protocols and big ideas. */
export function isPagePath(path: string, topics: readonly string[]): boolean {
  const route = routeOfPath(path);
  const [, ofTopic, ofRunOrLesson = ''] = /^#\/(?:topic\/([\w-]+)|(?:lesson\/)?([\w-]+)\/[\w-]+)$/.exec(route) ?? [];
  return (
    topics.includes(ofTopic ?? ofRunOrLesson) || /^#\/(?:topics|failure\/[\w-]+|manual(?:\/[\w-]+){0,2})$/.test(route)
  );
}

/** The paths that an address may have below a lab in any folder, the longest first. Nothing is fetched. */
export function possiblePaths(address: string): readonly string[] {
  const path = /(?:https?|file):\/\/[^/\s#?]*\/([^\s#?"<>|\]]*)/i.exec(address)?.[1] ?? '';
  // A sentence may have added its punctuation.
  const names = path.split('/').map((name) => name.replace(/[^a-z\d]{1,6}$/i, ''));
  const last = names.filter((name) => name !== '' && name !== 'index.html').slice(-3);
  return last.map((_, first) => last.slice(first).join('/'));
}
