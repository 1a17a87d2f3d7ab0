import { withPageTexts } from '../messages/index.ts'
import { toApiError } from './client.ts'

/** Rethrows an error once its reason can be shown: the first page loads without the strings of reasons. */
export async function rethrowWithReasonStrings(error: unknown): Promise<never> {
  // If they cannot be loaded, the error is shown by its code.
  if (toApiError(error).body?.reason) await withPageTexts(async () => null)().catch(() => null)
  throw error
}
