import process from 'node:process'
import { Worker } from 'node:worker_threads'

/** Ends the process after `ms`, whatever it is doing. Runs and stored data survive that, as they do a crash. */
export function exitWithin(ms: number): void {
  setTimeout(() => process.exit(0), ms * 0.75)
  // A timer never fires while this thread is busy, so another thread has the last word.
  new Worker(`setTimeout(() => process.kill(process.pid, 'SIGKILL'), ${ms})`, { eval: true, execArgv: [] }).unref()
}
