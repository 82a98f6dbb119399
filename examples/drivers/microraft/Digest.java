import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Map;

/** Hashes an object and all that it refers to. Of the JDK's classes, only values, collections and maps count. */
final class Digest {
  private static final long NULL = 1;
  private static final long CYCLE = 2;
  private static final long SEED = 3;

  private final Map<Object, Long> known = new IdentityHashMap<>();

  static String of(Object root) {
    return Long.toHexString(new Digest().hash(root));
  }

  private long hash(Object value) {
    if (value == null) return NULL;
    if (value instanceof Integer || value instanceof Long) return mix(SEED, ((Number) value).longValue());
    Long earlier = known.putIfAbsent(value, CYCLE);
    if (earlier != null) return earlier;
    long hash = hashParts(value instanceof Object[] array ? Arrays.asList(array) : value);
    known.put(value, hash);
    return hash;
  }

  private long hashParts(Object value) {
    long hash = SEED;
    if (value instanceof String || value instanceof Number || value instanceof Boolean || value instanceof Enum) {
      for (char letter : value.toString().toCharArray()) hash = mix(hash, letter);
    } else if (value instanceof Map<?, ?> map) {
      for (var entry : map.entrySet()) hash += mix(mix(SEED, hash(entry.getKey())), hash(entry.getValue()));
    } else if (value instanceof Collection<?> items) {
      for (Object item : items) hash = mix(hash, hash(item));
    } else if (value instanceof long[] numbers) {
      for (long number : numbers) hash = mix(hash, number);
    } else {
      for (Field field : Fields.of(value.getClass())) hash = mix(hash, hash(Fields.read(field, value)));
    }
    return hash;
  }

  private static long mix(long hash, long value) {
    long mixed = (Long.rotateLeft(hash, 23) + value) * 0x9E3779B97F4A7C15L;
    return mixed ^ (mixed >>> 29);
  }
}
