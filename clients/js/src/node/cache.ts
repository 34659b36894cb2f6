export * from "../cache.js";
