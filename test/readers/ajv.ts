export * from "ajv";
