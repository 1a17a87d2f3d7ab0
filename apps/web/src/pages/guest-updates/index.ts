export { GuestUpdatesSection } from './GuestUpdatesSection.tsx'
export { GuestUpdatesTab } from './GuestUpdatesTab.tsx'
export { UpdateOfRun } from './UpdateDetails.tsx'
export { type GuestUpdateList, useGuestUpdateList } from './use-guest-updates.ts'
