export { BoardFace } from './BoardFace.tsx'
export { QrCode } from './QrCode.tsx'
export { boardStringsFor } from './strings.ts'
