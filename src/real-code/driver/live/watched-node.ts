/**
 * Tells a walk which fields of a node's view a spec function reads. Every other use of the node or its view, such as a
 * comparison or a command to the library, counts as a read of the whole node.
 */
import type { FieldListener } from "../../../spec/model/implementation.ts";
import { HIDDEN } from "../../../spec/values/value.ts";
import { type NodeValue, VIEW, visibleFieldsOf } from "../views.ts";

/** The handler of a view's proxy. A view is frozen JSON, so a field is absent exactly if it reads as undefined. */
class ViewWatcher implements ProxyHandler<NodeValue> {
  protected readonly onRead: FieldListener;

  constructor(onRead: FieldListener) {
    this.onRead = onRead;
  }

  get(target: NodeValue, key: string | symbol): unknown {
    if (typeof key === "string") this.onRead(key === HIDDEN ? null : key);
    return target[key as string];
  }

  has(target: NodeValue, key: string | symbol): boolean {
    this.get(target, key);
    return key in target;
  }

  ownKeys(target: NodeValue): (string | symbol)[] {
    this.onRead(null);
    return Reflect.ownKeys(target);
  }

  getOwnPropertyDescriptor(target: NodeValue, key: string | symbol): PropertyDescriptor | undefined {
    this.onRead(null);
    return Reflect.getOwnPropertyDescriptor(target, key);
  }
}

class NodeWatcher extends ViewWatcher {
  #view: object | null = null;

  override get(target: NodeValue, key: string | symbol): unknown {
    if (key !== VIEW) return super.get(target, key);
    this.#view ??= new Proxy(visibleFieldsOf(target) as NodeValue, new ViewWatcher(this.onRead));
    return this.#view;
  }
}

export function watchedNode(node: NodeValue, onRead: FieldListener): object {
  return new Proxy(node, new NodeWatcher(onRead));
}
