/** V8's defaults save memory at the cost of CPU time. For the processes of tests, the opposite is better. */
export const testV8Flags: readonly string[] = [
  // Most objects are short-lived, and a larger young generation collects them less often.
  '--min-semi-space-size=32',
  // Each full collection marks all loaded code and schemas.
  '--initial-old-space-size=512',
  '--no-memory-reducer',
  // The next world runs the same functions, which would have to be compiled again.
  '--no-flush-bytecode',
  // The other cores are busy with other tests.
  '--no-parallel-scavenge',
  // Few functions run long enough to repay the most expensive compiler.
  '--invocation-count-for-turbofan=30000',
]
