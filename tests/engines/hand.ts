/** A hand on the page: it finds things by name, waits until they can be pressed, and presses where they are drawn. */
import type { Engine } from './engine.ts';

interface Spot {
  readonly x: number;
  readonly y: number;
}

/** WebKit draws without a graphics card here, on a busy machine a frame a second. */
export const TIMEOUT_MS = 60_000;

export class Hand {
  readonly #engine: Engine;

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /** Presses the middle of the element with this name, once nothing lies over it. */
  async press(selector: string, name: RegExp = /^/): Promise<void> {
    const { x, y } = await this.find(selector, name);
    await this.#engine.pointer('move', x, y);
    await this.#engine.pointer('down', x, y);
    await this.#engine.pointer('up', x, y);
  }

  async drag(from: Spot, to: Spot): Promise<void> {
    await this.#engine.pointer('move', from.x, from.y);
    await this.#engine.pointer('down', from.x, from.y);
    const steps = 6;
    for (let step = 1; step <= steps; step += 1) {
      const share = step / steps;
      await this.#engine.pointer('move', from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share);
    }
    await this.#engine.pointer('up', to.x, to.y);
  }

  /** `Control+k`. */
  async key(keys: string): Promise<void> {
    const parts = keys.split('+');
    for (const part of parts) await this.#engine.key('down', part);
    for (const part of parts.reverse()) await this.#engine.key('up', part);
  }

  async write(text: string): Promise<void> {
    for (const letter of text) await this.key(letter);
  }

  /** The middle of what can be pressed there. */
  async find(selector: string, name: RegExp = /^/): Promise<Spot> {
    const spot = `(() => {
      for (const element of document.querySelectorAll(${JSON.stringify(selector)})) {
        const label = element.labels?.[0]?.textContent;
        const name = (element.getAttribute('aria-label') ?? label ?? element.textContent).trim();
        if (!${name}.test(name)) continue;
        element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
        const { x, y, width, height } = element.getBoundingClientRect();
        const spot = { x: x + width / 2, y: y + height / 2 };
        const there = document.elementFromPoint(spot.x, spot.y);
        // What is drawn on the stage is hit by place: the picture takes the press.
        if (there !== null && (element.contains(there) || there.contains(element))) return spot;
      }
    })()`;
    return (await this.until(`${selector} ${name}`, spot)) as Spot;
  }

  /** Waits until an expression gives something, and gives that. */
  async until(what: string, expression: string): Promise<unknown> {
    const end = Date.now() + TIMEOUT_MS;
    for (;;) {
      // A page that is just being left cannot answer: the next one will.
      const value = await this.#engine.evaluate(expression).catch(() => null);
      if (value != null && value !== false && value !== '') return value;
      if (Date.now() > end) throw new Error(`waited in vain for ${what}`);
      await new Promise((done) => setTimeout(done, 50));
    }
  }

  async text(selector: string): Promise<string> {
    return String(await this.until(selector, `document.querySelector(${JSON.stringify(selector)})?.textContent`));
  }

  /** Presses the key for Present, and waits until the window has its new size: full screen moves every button. */
  async present(): Promise<void> {
    await this.#engine.evaluate(`(() => {
      const root = document.documentElement;
      const request = root.requestFullscreen.bind(root);
      const frame = () => new Promise(requestAnimationFrame);
      root.requestFullscreen = () => request().finally(() => frame().then(frame).then(frame).then(() => (window.isSized = true)));
      window.isSized = false;
    })()`);
    await this.key('l');
    await this.until('the wall', `window.isSized && document.querySelector('[aria-label="Presentation"]') !== null`);
  }

  /** Waits until nothing on the page fits the selector. */
  async gone(selector: string): Promise<void> {
    await this.until(`${selector} to go`, `document.querySelector(${JSON.stringify(selector)}) === null`);
  }

  async time(): Promise<number> {
    return Number.parseFloat(await this.text('[data-testid="time"]'));
  }
}
