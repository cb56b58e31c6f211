/** Which form draws a scene. It imports none of them, so that the page can ask before it loads them. */
import type { Circle, Layout, RoutingTable, Scene } from '../../core/scene/scene.ts';

export type FormName = 'chart' | 'crowd' | 'phases' | 'logs' | 'routing' | 'tree' | 'cards';

export function formNameOf(scene: Scene): FormName {
  if (scene.plots) return 'chart';
  if (scene.crowd) return 'crowd';
  if (scene.phases) return 'phases';
  if (scene.logs) return 'logs';
  if (tablesOf(scene)) return 'routing';
  return scene.tree ? 'tree' : 'cards';
}

export function tablesOf({ layout = 'ring' }: Scene): readonly RoutingTable[] | undefined {
  return isCircle(layout) ? layout.tables : undefined;
}
export function isCircle(layout: Layout): layout is Circle {
  return typeof layout !== 'string' && 'circle' in layout;
}
