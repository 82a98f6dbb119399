/** A step changes little of a view. Reusing the unchanged objects lets later conversions and comparisons skip them. */

type Compound = Record<string, unknown>;

const isCompound = (json: unknown): json is Compound => typeof json === "object" && json !== null;

/** Returns JSON that equals `fresh`, and has the objects of `old` wherever they are equal. It may change `fresh`. */
export function sharedJson<Json>(old: unknown, fresh: Json): Json {
  if (!isCompound(old) || !isCompound(fresh) || Array.isArray(old) !== Array.isArray(fresh)) return fresh;
  const fields: Compound = fresh;
  const names = Object.keys(fields);
  let isSame = names.length === Object.keys(old).length;
  for (const name of names) {
    fields[name] = sharedJson(old[name], fields[name]);
    isSame &&= fields[name] === old[name];
  }
  return isSame ? (old as Json) : fresh;
}
