import { checksumFor, parseChecksum } from '@steward/images'
import type * as z from 'zod'
import type { FieldOptions } from '../form/field-types.ts'
import { text } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { say } from '../say.ts'

/** The checksum of a file that PVE downloads, checked while it is typed. */
export const checksum = (options: FieldOptions = {}) =>
  text({
    label: 'template.checksum',
    help: 'template.checksum-why',
    // A vendor's whole list.
    max: 65_536,
    refused: (sum) => (sum === '' || parseChecksum(sum) !== null ? null : say('template.checksum-rule')),
    ...options,
  })

type Download = { url?: string | undefined; checksum?: string | undefined }

/** Refuses a checksum that is not for the file at the input's URL. */
export function refineChecksum({ url = '', checksum: typed }: Download, context: z.RefinementCtx): void {
  if (typed === undefined || checksumFor(typed, url)) return
  const says = say(parseChecksum(typed) ? 'template.checksum-other' : 'template.checksum-rule')
  context.addIssue({ code: 'custom', ...refinementError(says, 'checksum') })
}
