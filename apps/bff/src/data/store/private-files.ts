import { chmodSync, closeSync, openSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Makes the data folder and Steward's files in it readable only by their owner, even if they had wider rights or came
 * from a backup. If another user owns them, Steward cannot change their rights, and that user decides.
 */
export function keepPrivate(dataDir: string) {
  narrow(dataDir, 0o700)
  for (const name of readdirSync(dataDir)) if (name.startsWith('steward')) narrow(join(dataDir, name), 0o600)
}

/** SQLite gives its other files the mode of the first one. */
export const makePrivate = (file: string) => closeSync(openSync(file, 'a', 0o600))

function narrow(path: string, mode: number) {
  try {
    chmodSync(path, mode)
  } catch {
    // Another user owns the file.
  }
}
