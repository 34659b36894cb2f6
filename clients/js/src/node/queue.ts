export * from "../queue.js";
