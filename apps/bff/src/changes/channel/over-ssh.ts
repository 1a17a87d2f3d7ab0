/** Everything that needs the SSH library, so that it is loaded when it is first used. */
export { makeKeyPair } from './keys.ts'
export { proveChannel } from './prove.ts'
export { lookAtHostKey, runOverSsh } from './ssh.ts'
