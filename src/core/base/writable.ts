/** Removes `readonly`, for code that is still building the value. */
export type Writable<Of> = { -readonly [Field in keyof Of]: Of[Field] };
