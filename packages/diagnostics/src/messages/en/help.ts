import { guides } from './guides.ts'
import { guidesCluster } from './guides-cluster.ts'
import { guidesSettings } from './guides-settings.ts'
import { guidesGuest } from './guides-guest.ts'
import { guidesStuck } from './guides-stuck.ts'
import { stuck } from './stuck.ts'

/** The guides (`guides:<guide>.steps`) and the explanations of why a guest is stuck (`stuck:verdict-<verdict>`). */
export const help = {
  guides: { ...guides, ...guidesCluster, ...guidesSettings, ...guidesGuest, ...guidesStuck },
  stuck,
} as const
