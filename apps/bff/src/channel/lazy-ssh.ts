/** Everything that needs the SSH library, so that it is loaded when it is first used. */
export { makeKeyPair } from './keys.ts'
export { verifySshAccess } from './verify-access.ts'
export { fetchHostKey, openSsh, runOverSsh } from './ssh.ts'
