export { RenewOwnAccess } from './RenewOwnAccess.tsx'
