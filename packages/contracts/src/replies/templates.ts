import { z } from 'zod'
import { GuestKind } from './resources.ts'
import { TranslatableMessage } from './message.ts'

export const TemplateOrigin = z
  .object({
    image: z.string().nullable().describe('The ID in the image catalogue; null if the image is not from there.'),
    name: z.string(),
    build: z.string().nullable(),
    source: z.string().nullable().describe('A URL or a volume.'),
    sum: z.object({ algorithm: z.enum(['sha256', 'sha512']), value: z.string() }).nullable(),
    by: z
      .enum(['notes', 'guest', 'address', 'words'])
      .describe(
        'How the origin was determined. `guest`: the template was converted from a guest. `words`: guessed from ' +
          'the name or from custom notes.',
      ),
  })
  .describe('The origin of a template, if its notes or its name show it.')
export type TemplateOrigin = z.infer<typeof TemplateOrigin>

export const TemplateClone = z.object({
  vmid: z.int(),
  name: z.string().nullable(),
  how: z
    .enum(['linked', 'full', 'unknown'])
    .describe(
      "A linked clone depends on the template's disk. `unknown`: on LVM-thin both kinds look the same, and " +
        'neither depends on it.',
    ),
})
export type TemplateClone = z.infer<typeof TemplateClone>

export const TemplateRow = z.object({
  id: z.string(),
  vmid: z.int(),
  name: z.string().nullable(),
  kind: GuestKind,
  node: z.string(),
  origin: TemplateOrigin.nullable().describe('null if neither the notes nor the name show the origin.'),
  createdAt: z.number().nullable().describe('Unix seconds; null: not known.'),
  storages: z.array(z.string()),
  bytes: z.number().nullable().describe('Total size of its disks in bytes.'),
  clones: z.array(TemplateClone),
  unread: z
    .enum(['offline', 'no-right', 'failed'])
    .nullable()
    .describe(
      "Why the template's configuration could not be read, in which case the values taken from it are unknown.",
    ),
})
export type TemplateRow = z.infer<typeof TemplateRow>

export const TemplatesReply = z.object({
  rows: z.array(TemplateRow),
  unreadGuests: z
    .int()
    .describe('Number of guests whose configuration was not read yet, and which may be further clones.'),
})
export type TemplatesReply = z.infer<typeof TemplatesReply>

export const ImageUpdateStatus = z
  .object({
    state: z.enum(['newest', 'outdated', 'unknown']),
    build: z
      .string()
      .nullable()
      .describe("The vendor's newest build; null if builds have no names, or the vendor's server could not be read."),
    askedAt: z.number().describe('Unix seconds.'),
    trouble: TranslatableMessage.nullable().describe("Why the vendor's list could not be read."),
  })
  .describe('Whether the vendor has a newer image than the one that a template was made from.')
export type ImageUpdateStatus = z.infer<typeof ImageUpdateStatus>

export const MirrorSpeed = z
  .object({
    from: z.enum(['node', 'steward']),
    ms: z.number().nullable(),
    bytesPerSec: z
      .number()
      .nullable()
      .describe(
        'Measured by downloading a small part of a file. null when a node measured, since nodes cannot do that.',
      ),
    trouble: TranslatableMessage.nullable(),
  })
  .describe("The response time of a package mirror, and who measured it: the node, or Steward's own server.")
export type MirrorSpeed = z.infer<typeof MirrorSpeed>
