import { z } from 'zod'

export const EffectKind = z
  .enum([
    'stops-node',
    'stops-guest',
    'starts-guest',
    'takes-snapshot',
    'deletes-snapshot',
    'rolls-back-snapshot',
    'deletes-disks',
    'moves-disks',
    'relies-on-backup',
    'takes-space',
    'installs-packages',
    'risks-vote',
    'erases-disk',
  ])
  .describe(
    'An effect that a plan can have on a cluster. Safety checks and open problems refer to effects, not to ' +
      'individual runbooks.',
  )
export type EffectKind = z.infer<typeof EffectKind>
