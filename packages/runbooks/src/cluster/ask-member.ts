import type { PveReader } from '../pve-reader.ts'
import { NoNodeAddress } from '../reader/errors.ts'

/** Reads a member's own view. If Steward only reaches it through another node or a proxy, that one's view has to do. */
export async function askMember<Answer>(
  pve: PveReader,
  node: string,
  ask: (there: PveReader) => Promise<Answer>,
): Promise<Answer> {
  try {
    return await ask(await pve.at({ node }))
  } catch (error) {
    if (error instanceof NoNodeAddress) return ask(pve)
    throw error
  }
}
