using WalSweep.Readers;

namespace WalSweep.Questions.Sizing;

/// <summary>A byte rate as the user typed it, such as 100GB/h. An answer repeats it, and gives other rates in its unit.</summary>
internal sealed record TypedRate(string Number, string Unit, double BytesPerS, double UnitBytesPerS)
{
    /// <summary>The relative error of a rate that went through entries per second and back.</summary>
    private const double _sameRate = 1e-9;

    /// <summary>Null for entries, and for plain bytes a second, in which few rates are easy to read.</summary>
    public static TypedRate? Parse(string? text)
    {
        if (text is null || !Quantity.TryParse(text, UnitKind.ByteRate, out var bytesPerS))
        {
            return null;
        }

        var digits = DecimalNumber.LengthOf(text);
        var unit = text[digits..].Trim();
        var hasUnit = Quantity.TryParse($"1{unit}", UnitKind.ByteRate, out var unitBytesPerS);
        return hasUnit && unitBytesPerS != 1 ? new(text[..digits], unit, bytesPerS, unitBytesPerS) : null;
    }

    /// <summary>A rate in this unit, rounded up to three digits unless it is the typed one.</summary>
    public string Text(double bytesPerS)
    {
        var isTyped = Math.Abs(bytesPerS - BytesPerS) <= _sameRate * BytesPerS;
        var number = isTyped ? Number : (RoundUp(bytesPerS) / UnitBytesPerS).ToString("0.########", CultureInfo.InvariantCulture);
        return number + UnitText.Space + Unit;
    }

    public double RoundUp(double bytesPerS)
    {
        var (number, scale) = (bytesPerS / UnitBytesPerS, 1.0);
        while (number > 0 && number * scale < 1)
        {
            scale *= 10;
        }

        return SizeText.ThreeDigitsUp(number * scale) / scale * UnitBytesPerS;
    }
}
