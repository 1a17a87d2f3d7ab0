export { GuestAddress } from './GuestAddress.tsx'
export { GuestWebLink, linkHostOf } from './GuestWebLink.tsx'
export { GuestWebPage } from './GuestWebPage.tsx'
export { WebPageForm } from './WebPageForm.tsx'
