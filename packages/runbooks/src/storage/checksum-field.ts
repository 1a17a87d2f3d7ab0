import { parseChecksum } from '@steward/images'
import type { FieldOptions } from '../form/field-types.ts'
import { text } from '../form/fields.ts'
import { say } from '../say.ts'

/** The checksum of a file that PVE downloads, checked while it is typed. */
export const checksum = (options: FieldOptions = {}) =>
  text({
    label: 'template.checksum',
    help: 'template.checksum-why',
    refused: (sum) => (sum === '' || parseChecksum(sum) !== null ? null : say('template.checksum-rule')),
    ...options,
  })
