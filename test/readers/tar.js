export * from "tar";
