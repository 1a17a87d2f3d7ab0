export { CredentialFields, type Credentials, useTypedUser } from './CredentialFields.tsx'
export { OpenIdAddress } from './OpenId.tsx'
export { proposeUser } from './proposed-user.ts'
export { SignInDialog } from './SignInDialog.tsx'
