/** An immutable queue with structural sharing, made of two linked lists. */
interface Cell<Item> {
  readonly item: Item;
  readonly next: Cell<Item> | undefined;
}

export class Queue<Item> {
  readonly length: number;
  /** Oldest first; undefined only if the queue is empty. */
  private readonly front: Cell<Item> | undefined;
  /** The items after `front`, newest first. */
  private readonly back: Cell<Item> | undefined;

  private constructor(length: number, front: Cell<Item> | undefined, back: Cell<Item> | undefined) {
    this.length = length;
    this.front = front;
    this.back = back;
  }

  static readonly #empty = new Queue<never>(0, undefined, undefined);

  static empty<Item>(): Queue<Item> {
    return Queue.#empty;
  }

  static of<Item>(items: Iterable<Item>): Queue<Item> {
    let queue = Queue.empty<Item>();
    for (const item of items) queue = queue.push(item);
    return queue;
  }

  get first(): Item | undefined {
    return this.front?.item;
  }

  push(item: Item): Queue<Item> {
    if (this.front === undefined) return new Queue(1, { item, next: undefined }, undefined);
    return new Queue(this.length + 1, this.front, { item, next: this.back });
  }

  /** Adds `item` at the front. */
  unshift(item: Item): Queue<Item> {
    return new Queue(this.length + 1, { item, next: this.front }, this.back);
  }

  /** The queue without its first item. */
  rest(): Queue<Item> {
    if (this.length <= 1) return Queue.empty();
    const next = this.front?.next;
    return next === undefined
      ? new Queue(this.length - 1, reversed(this.back), undefined)
      : new Queue(this.length - 1, next, this.back);
  }

  *[Symbol.iterator](): Generator<Item, void, undefined> {
    for (let cell = this.front; cell !== undefined; cell = cell.next) yield cell.item;
    for (let cell = reversed(this.back); cell !== undefined; cell = cell.next) yield cell.item;
  }
}

function reversed<Item>(list: Cell<Item> | undefined): Cell<Item> | undefined {
  let result: Cell<Item> | undefined;
  for (let cell = list; cell !== undefined; cell = cell.next) result = { item: cell.item, next: result };
  return result;
}
