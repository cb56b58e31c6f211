/** A template or an exercise. */
export interface BuiltInScenario {
  readonly title: string;
  readonly hint: string;
  readonly text: string;
}
