export { GuestAddress } from './GuestAddress.tsx'
export { GuestWebLink } from './GuestWebLink.tsx'
export { GuestWebPage } from './GuestWebPage.tsx'
