import { z } from 'zod'
import { TranslatableMessage } from './message.ts'

const page = z.enum([
  'guest',
  'guest-diagnose',
  'guest-hardware',
  'guest-snapshots',
  'guest-backups',
  'guest-updates',
  'node',
  'node-disks',
  'node-network',
  'node-system',
  'node-updates',
  'node-shell',
  'storage',
  'guests',
  'nodes',
  'storages',
  'quorum',
  'ha',
  'users',
  'pools',
  'firewall',
  'backups',
  'schedules',
  'tasks',
  'problems',
  'connection',
  'add-connection',
  'ssh-access',
  'ssh-container-updates',
  'ssh-container-tests',
  'ssh-container-applications',
])

export const WayOut = z
  .discriminatedUnion('kind', [
    z
      .object({
        kind: z.enum(['steps', 'plan', 'form']),
        label: TranslatableMessage,
        runbook: z.string(),
        input: z.unknown(),
      })
      .describe(
        '`steps`: the same change, after steps that remove the obstacle. `plan`: another change. `form`: another ' +
          'change whose input is incomplete.',
      ),
    z
      .object({
        kind: z.literal('field'),
        label: TranslatableMessage,
        field: z.string().nullable(),
        hasForm: z.boolean(),
      })
      .describe('Another value of this input field helps; null if it can be any of them.'),
    z
      .object({ kind: z.literal('page'), label: TranslatableMessage, page, id: z.string().nullable() })
      .describe('A page on which the user chooses what to change first. `id` is its VMID, node or `NODE/STORAGE`.'),
    z
      .object({
        kind: z.literal('none'),
        label: TranslatableMessage,
        reason: z.enum(['temporary', 'needless', 'missing', 'forbidden', 'manual', 'unsupported']),
      })
      .describe('The reason why no change or field helps.'),
  ])
  .describe('What the user can do about a check.')
