import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.microraft.MembershipChangeMode;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import java.util.StringTokenizer;

/**
 * Encodes a message as words, each of which starts with a letter for its type. Strings must have no spaces.
 * Java's own serialization would encode equal messages differently if they share objects.
 */
final class Wire {
  private static final String MODELS = "io.microraft.model.impl.";

  static JsonObject encode(Id to, RaftMessage message) {
    var shown = new JsonObject();
    shown.addProperty("to", to.number());
    shown.addProperty("type", message.getClass().getSimpleName().replace("Default", "").replace("OrBuilder", ""));
    for (Field field : Fields.of(message.getClass())) {
      Object value = Fields.read(field, message);
      if (value instanceof Number number) shown.addProperty(field.getName().replace("SequenceNumber", ""), number);
      if (value instanceof Boolean flag) shown.addProperty(field.getName(), flag);
    }
    if (message instanceof AppendEntriesRequest append) {
      var entries = new JsonArray();
      for (var entry : append.getLogEntries()) entries.add(View.entry(entry));
      shown.add("entries", entries);
    }
    var words = new StringJoiner(" ");
    write(message, words);
    shown.addProperty("wire", words.toString());
    return shown;
  }

  static RaftMessage decode(JsonObject shown) throws ReflectiveOperationException {
    return (RaftMessage) read(new StringTokenizer(shown.get("wire").getAsString()));
  }

  private static void write(Object value, StringJoiner words) {
    if (value == null) words.add("-");
    else if (value instanceof Number) words.add("i" + value);
    else if (value instanceof Boolean) words.add("b" + value);
    else if (value instanceof String) words.add("s" + value);
    else if (value instanceof MembershipChangeMode) words.add("m" + value);
    else if (value instanceof Id id) words.add("n" + id.number());
    else if (value instanceof Collection<?> items) {
      words.add("l" + items.size());
      for (Object item : items) write(item, words);
    } else {
      words.add("o" + value.getClass().getName().substring(MODELS.length()));
      for (Field field : Fields.of(value.getClass())) {
        write(field.getName().equals("builder") ? null : Fields.read(field, value), words);
      }
    }
  }

  private static Object read(StringTokenizer words) throws ReflectiveOperationException {
    String word = words.nextToken();
    String text = word.substring(1);
    return switch (word.charAt(0)) {
      case '-' -> null;
      case 'i' -> Integer.valueOf(text);
      case 'b' -> Boolean.valueOf(text);
      case 's' -> text;
      case 'm' -> MembershipChangeMode.valueOf(text);
      case 'n' -> new Id(Integer.parseInt(text));
      case 'l' -> {
        List<Object> items = new ArrayList<>();
        for (int left = Integer.parseInt(text); left > 0; left--) items.add(read(words));
        yield items;
      }
      default -> {
        Object model = Class.forName(MODELS + text).getConstructor().newInstance();
        for (Field field : Fields.of(model.getClass())) field.set(model, read(words));
        yield model;
      }
    };
  }
}
