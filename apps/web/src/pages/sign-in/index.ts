export { CredentialFields, type Credentials, useChosenRealm } from './CredentialFields.tsx'
export { OpenIdAddress } from './OpenId.tsx'
export { proposeUser } from './proposed-user.ts'
export { splitUser } from './split-user.ts'
