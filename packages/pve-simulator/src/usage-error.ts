/** An error caused by wrong command-line usage. Its message is meant for the user. */
export class UsageError extends Error {}
