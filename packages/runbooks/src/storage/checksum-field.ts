import { readChecksum } from '@steward/images'
import { text, type Ask } from '../form/fields.ts'
import { say } from '../say.ts'

/** The checksum of a file that PVE downloads, checked while it is typed. */
export const checksum = (asking: Ask = {}) =>
  text({
    label: 'template.checksum',
    help: 'template.checksum-why',
    refused: (sum) => (sum === '' || readChecksum(sum) !== null ? null : say('template.checksum-rule')),
    ...asking,
  })
