import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads private fields. It skips static and transient fields, and those that the JDK declares. */
final class Fields {
  private static final Map<Class<?>, List<Field>> CACHE = new HashMap<>();

  static List<Field> of(Class<?> type) {
    return CACHE.computeIfAbsent(type, Fields::find);
  }

  static Field named(Class<?> type, String name) {
    return of(type).stream().filter(field -> field.getName().equals(name)).findAny().orElseThrow();
  }

  static Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException refused) {
      throw new IllegalStateException(refused);
    }
  }

  private static List<Field> find(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> owner = type; !owner.getName().startsWith("java."); owner = owner.getSuperclass()) {
      for (Field field : owner.getDeclaredFields()) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) != 0) continue;
        field.setAccessible(true);
        fields.add(field);
      }
    }
    return fields;
  }
}
