import type { GuestRow } from './replies/index.ts'

/** Adds the fields that are missing in a row stored by an earlier release, on the server or in a browser. */
export const upgradeGuestRow = (guest: GuestRow): GuestRow => ({
  ...guest,
  addresses: guest.addresses ?? (guest.address ? [guest.address] : []),
  pageCheck: guest.pageCheck ?? null,
  frozen: guest.frozen ?? false,
  brokenByUpdate: guest.brokenByUpdate ?? false,
  beingChanged: guest.beingChanged ?? false,
  obstacle: guest.obstacle ?? null,
  downSince: guest.downSince ?? null,
  webPage: guest.webPage ?? null,
  proposedWebPage: guest.proposedWebPage ?? null,
  lastBackup: guest.lastBackup ?? null,
})
