export { BoardFace } from './BoardFace.tsx'
export { QrCode } from './QrCode.tsx'
export { boardTranslator } from './strings.ts'
