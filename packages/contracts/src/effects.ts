/** The effects that a plan can have on a cluster. Safety checks and open problems refer to these, not to single runbooks. */
export type EffectKind =
  | 'stops-node'
  | 'stops-guest'
  | 'starts-guest'
  | 'takes-snapshot'
  | 'deletes-snapshot'
  | 'rolls-back-snapshot'
  | 'deletes-disks'
  | 'relies-on-backup'
  | 'takes-space'
  | 'installs-packages'
