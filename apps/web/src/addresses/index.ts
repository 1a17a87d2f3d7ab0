export { GuestAddress } from './GuestAddress.tsx'
export { GuestWebLink, hostOf } from './GuestWebLink.tsx'
export { GuestWebPage } from './GuestWebPage.tsx'
