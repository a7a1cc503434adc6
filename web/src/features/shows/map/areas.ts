// What a plan shows besides seats: the stage, tables, standing areas, shapes and labels.
import type { PlanArea } from '../api';

type Point = Pick<PlanArea, 'x' | 'y'>;

const text_size = 9;
const letter_width = 0.6 * text_size;

/** Clockwise on the screen, about the origin. */
export function turned({ x, y }: Point, degrees: number): Point {
  const angle = (degrees * Math.PI) / 180;
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  return { x: x * cos - y * sin, y: x * sin + y * cos };
}

/** A label has no size of its own, so that of its text is estimated. */
function halfSizeOf({ kind, text, width, height }: PlanArea): Point {
  if (kind !== 'label') return { x: width / 2, y: height / 2 };
  return { x: (text.length * letter_width) / 2, y: 0.7 * text_size };
}

export function cornersOf(area: PlanArea): Point[] {
  const half = halfSizeOf(area);
  return [-half.x, half.x]
    .flatMap((x) => [-half.y, half.y].map((y) => turned({ x, y }, area.rotation)))
    .map(({ x, y }) => ({ x: area.x + x, y: area.y + y }));
}

export function contains(area: PlanArea, at: Point): boolean {
  const half = halfSizeOf(area);
  const { x, y } = turned({ x: at.x - area.x, y: at.y - area.y }, -area.rotation);
  if (area.round) return Math.hypot(x / half.x, y / half.y) <= 1;
  return Math.abs(x) <= half.x && Math.abs(y) <= half.y;
}

function outline(pen: CanvasRenderingContext2D, { corners, round, width, height }: PlanArea): void {
  pen.beginPath();
  if (corners) for (const { x, y } of corners) pen.lineTo(x, y);
  else if (round) pen.ellipse(0, 0, width / 2, height / 2, 0, 0, 2 * Math.PI);
  else pen.rect(-width / 2, -height / 2, width, height);
  pen.closePath();
}

export interface AreaStyle {
  ink: string;
  font: (size: number) => string;
  scale: number; // pixels for each unit
}

export function drawArea(pen: CanvasRenderingContext2D, area: PlanArea, style: AreaStyle): void {
  const { kind, text, rotation, width } = area;
  pen.save();
  pen.translate(area.x, area.y);
  pen.rotate((rotation * Math.PI) / 180);
  if (kind !== 'label') {
    outline(pen, area);
    pen.fillStyle = kind === 'stage' ? '#8885' : '#8882';
    pen.fill();
    pen.strokeStyle = '#888';
    pen.lineWidth = 1 / style.scale;
    if (kind === 'standing') pen.setLineDash([4 / style.scale, 3 / style.scale]);
    pen.stroke();
  }
  if (rotation > 90 && rotation < 270) pen.rotate(Math.PI); // text is never upside down
  pen.fillStyle = style.ink;
  pen.textAlign = 'center';
  pen.textBaseline = 'middle';
  pen.font = style.font(kind === 'table' ? 0.6 * text_size : text_size);
  pen.fillText(text, 0, 0, kind === 'label' ? undefined : 0.9 * width);
  pen.restore();
}
