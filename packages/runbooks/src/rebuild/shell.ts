import { shellLineOfBytes } from '../shell-words.ts'

/** Lets the user send a line again after a part of it has failed. */
export const unless = (condition: readonly string[], command: string): string =>
  `{ ${shellLineOfBytes(condition)} || ${command}; }`
